import { useProject } from '../context';
import { Loaded, Note, Table } from '../ui/layout';
import { useRead } from '../ui/query';

const SHOWN = 50;

/** The rows after the header of the service's own CSV, in which every row ends in CR LF. */
function rowsOf(csv: string): string[][] {
  const rows: string[][] = [];
  let row: string[] = [];
  for (const [, quoted, plain, end] of csv.matchAll(/(?:"([^"]*(?:""[^"]*)*)"|([^,\r]*))(,|\r\n)/gy)) {
    row.push(plain ?? quoted?.replaceAll('""', '"') ?? '');
    if (end === ',') continue;
    rows.push(row);
    row = [];
  }
  return rows.slice(1);
}

function describe([study, outcome, time, subgroup, arm, , explanation]: string[]): (string | undefined)[] {
  return [study, [arm, outcome, time, subgroup].filter(Boolean).join(', ') || 'The study', explanation];
}

/** What the effect table and the risk-of-bias exports of a form leave out. */
export function Omissions({ form }: { form: string }) {
  const { api } = useProject();
  const omissions = useRead(['omissions', form], async () =>
    rowsOf(await (await api.file('/forms/{form}/exports/left-out.csv', { form }, { spreadsheet: 'raw' })).text()),
  );
  return (
    <Loaded from={omissions}>
      {(rows) =>
        rows.length === 0 ? (
          <Note>No included study or result is left out of the analysis.</Note>
        ) : (
          <>
            <Note tone="warn">
              Left out of the analysis: {rows.length}.{rows.length > SHOWN && ` These are the first ${SHOWN}.`}
            </Note>
            <Table columns={['Study', 'What is left out', 'Why']} rows={rows.slice(0, SHOWN).map(describe)} />
          </>
        )
      }
    </Loaded>
  );
}
