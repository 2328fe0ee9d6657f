// How far the reviewers agreed, before any conflict was resolved.
import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { fixed } from '../../rules/rounding';
import { Card, Empty, Loaded, Page, Table, Totals } from '../../ui/layout';
import { useRead, useGet } from '../../api/query';
import { DisclosuresCard } from '../../components/blinding/disclosures-card';
import { TokenVotesNote } from '../../components/blinding/token-votes-note';
import { nameOf, useMembers } from '../../components/members/members';

const kappa = (value: string | null) => (value === null ? 'Undefined' : fixed(Number(value), 2));
// The server has rounded it to two places. Rounding again would show 28 of 29 as 96.5%.
const percent = (value: string | null) => (value === null ? 'Undefined' : `${Number(value)}%`);
const NONE = <Empty>No study has been reviewed by two people yet.</Empty>;

function votes({ cells }: Schemas['PairAgreement'], first: string, second: string): number {
  return cells.find((cell) => cell.first === first && cell.second === second)?.n ?? 0;
}

function ScreeningAgreement({ profile }: { profile: string }) {
  const members = useMembers();
  const read = useGet('/profiles/{profile}/agreement', { profile });
  return (
    <Loaded from={read}>
      {({ items, percentAgreement, fleissKappa, pairs, tokenVotes }) =>
        items === 0 ? (
          NONE
        ) : (
          <>
            <TokenVotesNote count={tokenVotes} />
            <Totals
              values={{
                Studies: items,
                Agreement: percent(percentAgreement),
                // The same statistic as in the methods.
                ...(pairs.length === 1
                  ? { 'Cohen’s kappa': kappa(pairs[0]!.cohenKappa) }
                  : { 'Fleiss’ kappa': kappa(fleissKappa) }),
              }}
            />
            <Table
              columns={[
                'First reviewer',
                'Second reviewer',
                'Cohen’s kappa',
                'Agreement',
                'Both include',
                'Only the first',
                'Only the second',
                'Both exclude',
              ]}
              rows={pairs.map((pair) => [
                nameOf(pair.first, members),
                nameOf(pair.second, members),
                kappa(pair.cohenKappa),
                percent(pair.percentAgreement),
                votes(pair, 'include', 'include'),
                votes(pair, 'include', 'exclude'),
                votes(pair, 'exclude', 'include'),
                votes(pair, 'exclude', 'exclude'),
              ])}
            />
          </>
        )
      }
    </Loaded>
  );
}

function FormAgreement({ form }: { form: string }) {
  const { api } = useProject();
  const read = useRead(['agreement', form], async () =>
    (await api.get('/forms/{form}/agreement', { form })).questions.filter(({ items }) => items > 0),
  );
  return (
    <Loaded from={read}>
      {(questions) =>
        questions.length === 0 ? (
          NONE
        ) : (
          <Table
            columns={['Question', 'Compared', 'Agreement', 'Fleiss’ kappa']}
            rows={questions.map((row) => [row.label, row.items, percent(row.percentAgreement), kappa(row.fleissKappa)])}
          />
        )
      }
    </Loaded>
  );
}

export function AgreementPage() {
  const { stages, hasRole } = useProject();
  return (
    <Page
      title="Agreement"
      lead="From the reviewers’ first work. It leaves out work that is marked as not independent, and counts work whose independence is not known. Kappa is 1 for full agreement and 0 for what chance would give; it is undefined when every rating is the same. Arms and outcomes count only where the reviewers named them alike."
    >
      {stages.map(
        ({ id, name, profileId, formId }) =>
          (profileId || hasRole('admin')) && (
            <Card key={id} title={name}>
              {profileId && <ScreeningAgreement profile={profileId} />}
              {formId && hasRole('admin') && <FormAgreement form={formId} />}
            </Card>
          ),
      )}
      <DisclosuresCard />
    </Page>
  );
}
