// An import whose response was lost. The client keeps its idempotency key, recipes and answers, but not its file.
import type { Client, Recipe } from '@evidenced/client';

export const INTENT = 'project import';

export type ImportRequest = {
  name?: string;
  fileName?: string;
  encoding?: string;
  answers: { id: string; value: string }[];
  recipes?: Recipe[];
  answersInBody?: boolean;
  minLevel?: number;
};

export function interruptedImport(client: Client): ImportRequest | null {
  const pending = client.commands.pending(INTENT);
  if (!pending) return null;
  const query = new URLSearchParams(pending.path.slice(pending.path.indexOf('?')));
  const line = pending.mark?.split('\n')[1];
  return {
    name: query.get('name') ?? undefined,
    fileName: query.get('fileName') ?? undefined,
    encoding: query.get('encoding') ?? undefined,
    answers: JSON.parse(query.get('answers') ?? '[]') as ImportRequest['answers'],
    minLevel: Number(query.get('minLevel')) || undefined,
    ...(line && { ...(JSON.parse(line) as Partial<ImportRequest>), answersInBody: true }),
  };
}

/** Sent again with the same request, this file finishes the import or finds its project. */
export const resumes = (client: Client, file: File): boolean =>
  interruptedImport(client)?.fileName === file.name &&
  client.commands.pending(INTENT)?.mark?.split('\n')[0] === `${file.size} ${file.lastModified}`;
