// A run so far: its agreement, what it questions, and what the rest would bring.
import type { Schemas } from '@evidenced/client';
import { modelOrigins } from '../../../api/auth';
import { useProject } from '../../../api/context';
import { problemOf } from '../../../api/project-api';
import { count, titleOf } from '../../../rules/format';
import { failedCount, FAILURES, forecastOf, PILOT_RECORDS, triedCount } from '../../../rules/model-reading';
import { useAction } from '../../../ui/hooks';
import { Badge, ErrorNote } from '../../../ui/layout';
import { ANSWER_LOOKS } from './differences';
import { EndpointFields, endpointOf, hostOf } from './endpoint-fields';
import type { Reader } from './use-reader';

type Props = { report: Schemas['ModelRunReport']; reader: Reader; onRead: () => Promise<void> };

const LISTED = 5;
const ENOUGH_INCLUSIONS = 20;
const digits = (n: number) => n.toLocaleString('en');
const inWords = (n: number) => n.toLocaleString('en', { notation: 'compact', compactDisplay: 'long' });

export function RunCard({ report, reader, onRead }: Props) {
  const { link } = useProject();
  const action = useAction();
  const { run, unread, inclusions } = report;
  const open = report.differences.filter(({ state }) => state === 'open');
  const lookAt = (study: string) => link('second-look', run.stageId, run.id, study);
  const forecast = forecastOf(report);
  const isReading = reader.progress !== undefined;
  const mayGoOn = unread > 0 && !report.outdated && modelOrigins().includes(run.origin);
  const most = triedCount(report) < PILOT_RECORDS ? Math.min(PILOT_RECORDS - triedCount(report), unread) : unread;
  // The footer says that the criteria have changed.
  const readError = report.outdated && problemOf(reader.error, 'StaleBase') ? undefined : reader.error;

  async function goOn(data: FormData) {
    if (!reader.isConnected(run.origin)) await reader.connect(endpointOf(run.origin, data), run);
    void reader.read(run, most, onRead);
  }

  return (
    <form
      class="setup run-card"
      data-unguarded
      onSubmit={(event) => {
        event.preventDefault();
        const data = new FormData(event.currentTarget);
        void action.run(() => goOn(data));
      }}
    >
      {isReading ? (
        <p class="muted">The counts follow when it pauses or ends.</p>
      ) : (
        <div class="stack tight">
          <div class="pilot-figures">
            <small>
              <b>
                {digits(report.retained)} of {digits(inclusions)}
              </b>{' '}
              inclusions kept
            </small>
            <small>
              <b>
                {digits(report.questioned)} of {digits(report.exclusions)}
              </b>{' '}
              exclusions questioned
            </small>
            <small>
              <b>{digits(failedCount(report))}</b> could not be read
            </small>
          </div>
          {inclusions > 0 && inclusions < ENOUGH_INCLUSIONS && (
            <small>{count(inclusions, 'inclusion is', 'inclusions are')} too few to tell how much it would miss.</small>
          )}
          {report.failures.map(({ failure, count: records }) => (
            <small key={failure}>
              {count(records, 'record')}: {FAILURES[failure]}
            </small>
          ))}
        </div>
      )}
      {!isReading && report.differences[0] && (
        <div>
          <div class="row">
            <h2 class="grow">What it questions</h2>
            <a href={lookAt((open[0] ?? report.differences[0]).studyId)}>
              {open.length === 0 && 'See your decisions'}
              {open.length > 0 && (report.open === 1 ? 'Look at it' : `Go through these ${digits(report.open)}`)}
            </a>
          </div>
          <ul>
            {open.slice(0, LISTED).map(({ studyId, title, answer }) => (
              <li key={studyId}>
                <span class="grow">{titleOf({ title })}</span>
                <Badge tone={ANSWER_LOOKS[answer].tone}>{ANSWER_LOOKS[answer].label}</Badge>
              </li>
            ))}
          </ul>
        </div>
      )}
      {mayGoOn && !isReading && (
        <div class="stack tight">
          <h2>If it reads the other {digits(unread)}</h2>
          <p class="muted">
            {forecast && (
              <span class="block">
                Expect about <b>{count(forecast.questioned, 'exclusion')} to look at again</b> (perhaps{' '}
                {digits(forecast.least)} to {digits(forecast.most)})
                {forecast.tokens > 0 && `, and ${inWords(forecast.tokens)} tokens`}.
              </span>
            )}
            Your criteria and the abstracts go to {hostOf(run.origin)}. Keep this tab open.
          </p>
          {!reader.isConnected(run.origin) && <EndpointFields />}
        </div>
      )}
      <footer class="row">
        <ErrorNote error={action.error ?? readError}>What was read is kept.</ErrorNote>
        <small class="grow">
          {report.outdated
            ? 'The criteria have changed, so this run has ended. The manuscript still reports it.'
            : `The manuscript reports this run${mayGoOn ? ', even if you stop' : ''}.`}
        </small>
        {isReading && (
          <button type="button" onClick={reader.stop}>
            Pause
          </button>
        )}
        {mayGoOn && !isReading && (
          <>
            <a class="button" href={link('overview')}>
              Stop here
            </a>
            <button class="primary" aria-disabled={action.busy || undefined}>
              Read {most === unread ? 'the other' : 'the next'} {digits(most)}
            </button>
          </>
        )}
      </footer>
    </form>
  );
}
