import type { Schemas } from '@evidenced/client';
import { useProject } from '../../api/context';
import { madeFrom } from '../../components/exports/archive';
import { savedName } from '../../components/exports/downloads';
import { wordFile } from '../../components/manuscript/downloads';
import { sectionsOf, type Parts } from '../../components/manuscript/model';
import { Download } from '../../ui/controls';
import { Icon } from '../../ui/icon';

/** The table as the paper prints it, in Word. */
export function TableDownload({ table }: { table: Schemas['GradeTableView'] }) {
  const { api } = useProject();
  async function load() {
    const source = await api.file('/exports/manuscript-parts.json', {});
    const parts: Parts = JSON.parse(await source.text());
    const printed = sectionsOf(parts)
      .flatMap(({ blocks }) => blocks)
      .filter((block) => block.table?.id.startsWith('findings-'));
    if (printed.length === 0) throw new Error('The paper has no summary of findings yet.');
    const own = printed.filter((block) => block.table!.id === `findings-${table.id}`);
    // Comparisons of one row each share a table.
    const section = { id: 'findings', level: 1, title: 'Summary of findings', blocks: own.length > 0 ? own : printed };
    return madeFrom(source, await wordFile({ ...parts.paper, sections: [section], references: [] }));
  }
  return (
    <Download kind="quiet" name={savedName([table.title, 'Summary of findings'], 'docx')} load={load}>
      <Icon name="download" /> Download
    </Download>
  );
}
