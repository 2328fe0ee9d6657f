import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { dateTime } from '../../rules/format';
import { Note, Table } from '../../ui/layout';

type Props = {
  impact: Pick<Schemas['StudyImpact'], 'version' | 'analyses'>;
  /** The studies that are left out. */
  of: 'it' | 'them';
};

export function ImpactTable({ impact: { version, analyses }, of }: Props) {
  const { link } = useProject();
  return (
    <>
      <h3>{version ? `In “${version.name}”, saved on ${dateTime(version.savedAt)}` : 'In the review as it is now'}</h3>
      {analyses.length === 0 ? (
        <p>No analysis has its results.</p>
      ) : (
        <Table
          columns={['Analysis', `With ${of}`, `Without ${of}`]}
          rows={analyses.map((each) => [
            version ? each.name : <a href={link(`analyses/${each.analysisId}`)}>{each.name}</a>,
            each.with.text,
            <>
              {each.without.text}
              {each.warning && <Note tone="warn">{each.warning}</Note>}
            </>,
          ])}
        />
      )}
    </>
  );
}
