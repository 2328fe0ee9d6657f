import { problemOf, type ProjectApi } from '../../api/project-api';
import { askToConfirm } from '../../ui/dialog';

type Report = { id: string; mainReportId?: string | null };
export type Link = { study: string; mainReportId: string };

/** `keepFinalAnswers` is the default, but not on a daemon of the last release, which may serve this during an upgrade. */
const send = (api: ProjectApi, { study, mainReportId }: Link) =>
  api.post('/studies/{study}/link', { study }, { mainReportId, keepFinalAnswers: true });

/** Offers the other direction if only that keeps the final answers. Returns the link that was made, if any. */
export async function linkReport(api: ProjectApi, link: Link): Promise<Link | undefined> {
  try {
    await send(api, link);
    return link;
  } catch (error) {
    if (!problemOf(error, 'Refused')?.reversible) throw error;
  }
  const { title } = await api.get('/studies/{study}', { study: link.study });
  const agrees = await askToConfirm('Keep the extracted report as the main one?', 'Link the other way', [
    `Only ${title ? `“${title}”` : 'the report that you are linking'} has final answers. They count only while it is the main report.`,
  ]);
  if (!agrees) return undefined;
  const reversed = { study: link.mainReportId, mainReportId: link.study };
  await send(api, reversed);
  return reversed;
}

/** Links every report to `main`, unless the user declines a question on the way. */
export async function linkAll(api: ProjectApi, reports: Report[], main: Report) {
  // The chosen report leads its own group first, so that the other groups can join it.
  const groups = new Set([main, ...reports].map((report) => report.mainReportId ?? report.id));
  groups.delete(main.id);
  let mainReportId = main.id;
  for (const study of groups) {
    const made = await linkReport(api, { study, mainReportId });
    if (!made) return;
    mainReportId = made.mainReportId;
  }
}
