import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import { count } from '../../rules/format';
import { askToConfirm } from '../../ui/dialog';

function quotesText({ count: n, blinded }: Schemas['FileQuotes']): string {
  const held = `It holds ${n === 0 ? 'no saved quotes' : count(n, 'saved quote')}${blinded ? ' in the work that you can see' : ''}.`;
  return n === 0 ? held : `${held} Their text stays, but they can no longer be shown in the paper.`;
}

/** Asks first, and gives whether the file was deleted. */
export async function deleteFile(api: ProjectApi, file: Schemas['FileView'], isLastReport = false): Promise<boolean> {
  const quotes = await api.get('/files/{file}/quotes', { file: file.id });
  const agrees = await askToConfirm(`Delete “${file.name}” for everyone? This cannot be undone.`, 'Delete', [
    quotesText(quotes),
    ...(isLastReport
      ? ['If the right full text cannot be found, choose “Mark as not retrieved”, so that PRISMA counts it.']
      : []),
  ]);
  if (agrees) await api.delete('/files/{file}', { file: file.id });
  return agrees;
}
