// Going through a run's questioned exclusions. The page stays mounted, so that it remembers this visit's decisions.
import type { Schemas } from '@evidenced/client';
import { useState } from 'preact/hooks';
import { useProject } from '../../../api/context';
import { refreshReads } from '../../../api/query';
import { loadScreening, type Screening } from '../../../components/votes/screening';
import { count } from '../../../rules/format';
import { readCount } from '../../../rules/model-reading';
import type { Decision } from '../../../rules/vote';
import { askToConfirm } from '../../../ui/dialog';
import { useNavigate } from '../../../ui/hooks';
import { Empty, Loaded, Note, Page } from '../../../ui/layout';
import { Into } from '../../../ui/slot';
import {
  correct,
  correctionKind,
  openAfter,
  restoringDecision,
  useOpenCount,
  useRunReport,
  type Difference,
} from './differences';
import { LookDesk } from './look-desk';
import { LookSide } from './look-side';

type Props = { stage: Schemas['StageView']; id: string; study: string };
/** What Undo takes back. `before` is the study as it was before a decision; a skip has none. */
type Step = { study: string; before?: Screening; state: Difference['state'] };

const resultOf = ({ decision }: Decision) => (decision === 'include' ? 'Included' : 'Excluded');

const confirmOverrule = () =>
  askToConfirm('Overrule the reviewers’ decision?', 'Overrule', [
    'This cannot be undone, and the manuscript reports it.',
  ]);

const STATE_OF = { Included: 'reversed', Excluded: 'kept', Conflict: 'conflict', Pending: 'conflict' } as const;

function RunLooks({ stage, id: run, study }: Props) {
  const { api, link, hasRole } = useProject();
  const navigate = useNavigate();
  const report = useRunReport(run);
  const [steps, setSteps] = useState<Step[]>([]);
  const [states, setStates] = useState<Record<string, Difference['state']>>({});
  const [loads, setLoads] = useState(0);
  const stored = report.value?.differences ?? [];
  const differences = stored.map((each) => ({ ...each, state: states[each.studyId] ?? each.state }));
  const openIn = (list: Difference[]) => list.filter(({ state }) => state === 'open').length;
  const left = report.value && report.value.open - openIn(stored) + openIn(differences);
  useOpenCount(left);
  const linkTo = (other: string) => link('second-look', stage.id, run, other);
  const runLink = `${link('second-reading', stage.id)}?run=${run}`;
  const difference = differences.find(({ studyId }) => studyId === study);
  const next = openAfter(differences, study);

  /** Returns the study's result, which other votes may have kept from following the decision. */
  async function decideAgain(screening: Screening, decision: Decision) {
    const wanted = resultOf(decision);
    if (screening.state.outcome?.finalResult === wanted) return wanted;
    await correct(api, { stage: stage.id, screening, decision, isAdmin: hasRole('admin') });
    void refreshReads(api.project);
    const ids = { study: screening.record.id, profile: screening.profile.id };
    return (await api.get('/studies/{study}/profiles/{profile}', ids)).outcome?.finalResult ?? 'Pending';
  }

  function show(decided: string, state: Difference['state'], shown: string) {
    setStates({ ...states, [decided]: state });
    setLoads(loads + 1);
    navigate(linkTo(shown));
  }

  const review = (reviewed: string, body: Schemas['ReviewReadingRequest']) =>
    api.post('/model-runs/{run}/readings/{study}/review', { run, study: reviewed }, body, { refresh: false });

  async function decide(before: Screening, decision: Decision) {
    const was = before.state.outcome?.finalResult;
    const overrules = was !== resultOf(decision) && correctionKind(before, hasRole('admin')) === 'overrule';
    if (overrules && !(await confirmOverrule())) return;
    const result = await decideAgain(before, decision);
    if (result !== 'Pending') await review(study, { reviewed: true, note: decision.notes });
    // An overrule cannot be withdrawn, and a second one would still be reported.
    setSteps(was === 'Excluded' && !overrules ? [...steps, { study, before, state: difference!.state }] : []);
    show(study, STATE_OF[result], next ?? study);
  }

  function skip(to: string) {
    setSteps([...steps, { study, state: difference!.state }]);
    navigate(linkTo(to));
  }

  async function undo({ study: id, before, state }: Step) {
    if (before) {
      const screening = await loadScreening(api, stage, id);
      const isAdmin = hasRole('admin');
      const decision = restoringDecision(before, screening, isAdmin);
      if (decision) await correct(api, { stage: stage.id, screening, decision, isAdmin });
      void refreshReads(api.project);
      await review(id, { reviewed: state !== 'open' });
    }
    setSteps(steps.slice(0, -1));
    show(id, state, id);
  }

  if (!report.value || !difference)
    return (
      <Page title="Second reading">
        <Loaded from={report}>{() => <Empty>This run does not list the study as questioned.</Empty>}</Loaded>
      </Page>
    );
  const { value } = report;
  const last = steps.at(-1);
  const status = (
    <span class="stack tight this-run">
      <b>This run</b>
      <span>
        It read {count(readCount(value), 'abstract')}, and kept {value.retained.toLocaleString('en')} of your{' '}
        {count(value.inclusions, 'inclusion')}. You decide, under your own name.
      </span>
      <a href={runLink}>Model, prompt and failures</a>
    </span>
  );
  return (
    <>
      <Into slot="side">
        <LookSide differences={differences} shown={study} questioned={value.questioned} left={left!} linkTo={linkTo} />
      </Into>
      <LookDesk
        key={`${study} ${loads}`}
        stage={stage}
        difference={difference}
        left={left!}
        status={status}
        onDecide={decide}
        onSkip={next ? () => skip(next) : undefined}
        onUndo={last ? () => undo(last) : undefined}
      >
        {difference.state !== 'open' && !next && (
          <Note tone="good">
            <span class="grow">You have looked at all of these again.</span>
            <a href={runLink}>{left ? 'Go on with the others' : 'Back to the run'}</a>
          </Note>
        )}
      </LookDesk>
    </>
  );
}

export const SecondLookPage = (props: Props) => <RunLooks key={props.id} {...props} />;
