// Records that name the same trial registration.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { useGet } from '../../api/query';
import { linkAll } from '../../components/prisma/link-report';
import { titleOf } from '../../rules/format';
import { Button } from '../../ui/controls';
import { Card, Empty, Loaded, Note } from '../../ui/layout';

type Suggestion = Schemas['LinkSuggestion'];

const withRegistration = (list: Suggestion[], { registration }: Suggestion) =>
  list.filter((other) => other.registration === registration);

export function LinkSuggestions() {
  const { api, link, archived } = useProject();
  const suggestions = useGet('/link-suggestions', {});
  const offers = useGet('/link-offers', {}).value;
  const { items = [], total = 0, dismissed = [] } = suggestions.value ?? {};
  // An offer has only the reports that await extraction, so it can have another id than the trial's suggestion.
  const open = [...(offers?.items ?? []), ...items];
  const shown = open.filter((one) => withRegistration(open, one).at(-1) === one);
  const apart = dismissed.filter((one) => withRegistration(open, one).length === 0);
  async function setDismissed(one: Suggestion, isDismissed: boolean) {
    const all = isDismissed ? open : [...dismissed, ...(offers?.dismissed ?? [])];
    for (const suggestionId of new Set(withRegistration(all, one).map(({ id }) => id)))
      await api.post('/link-suggestions/dismissal', {}, { suggestionId, dismissed: isDismissed });
  }
  return (
    <Loaded from={suggestions}>
      {() => (
        <>
          {shown.length === 0 && <Empty>Nothing to suggest. You can also link reports from a study’s page.</Empty>}
          {total > items.length && <Note>{`These are the first ${items.length} of ${total}.`}</Note>}
          {shown.map((one) => (
            <Card
              key={one.registration}
              title={one.registration}
              actions={
                !archived && (
                  <Button kind="quiet" onClick={() => setDismissed(one, true)}>
                    Different studies
                  </Button>
                )
              }
            >
              {one.reports.map((report) => (
                <div key={report.id} class="row">
                  <span class="grow">
                    <a href={link('studies', report.id)}>{titleOf(report)}</a> <small>{report.year}</small>
                  </span>
                  {!archived && (
                    <Button
                      confirm="Link the others to this report? Their own answers are kept, but no longer count."
                      onClick={() => linkAll(api, one.reports, report)}
                    >
                      Use as main report
                    </Button>
                  )}
                </div>
              ))}
            </Card>
          ))}
          {apart.length > 0 && (
            <Card title="Kept apart">
              {apart.map((one) => (
                <div key={one.id} class="row">
                  <span class="grow">
                    <b>{one.registration}</b> {one.reports.map(titleOf).join(' · ')}
                  </span>
                  {!archived && <Button onClick={() => setDismissed(one, false)}>Check again</Button>}
                </div>
              ))}
            </Card>
          )}
        </>
      )}
    </Loaded>
  );
}
