import type { Schemas } from '@evidenced/client';
import type { ProjectApi } from '../../api/project-api';
import { useProject } from '../../api/context';
import { useRead } from '../../api/query';

/** `linkedTitle` is set if the file belongs to another report of the study. */
export type ReadableFile = Schemas['FileView'] & { linkedTitle?: string };

async function readFiles(api: ProjectApi, study: string, withLinked: boolean): Promise<ReadableFile[]> {
  const [own, reports, linked] = await Promise.all([
    api.get('/studies/{study}/files', { study }),
    withLinked ? api.get('/studies/{study}/reports', { study }) : { items: [] },
    withLinked ? api.get('/studies/{study}/files', { study }, { linked: true }) : { items: [] },
  ]);
  if (reports.items.length <= 1) return own.items;
  const titleOf = (report: string) => reports.items.find(({ id }) => id === report)?.title ?? 'Linked report';
  return [...own.items, ...linked.items.map((file) => ({ ...file, linkedTitle: titleOf(file.studyId) }))];
}

/** Merged duplicates often have the same paper. */
const distinct = (files: ReadableFile[]) =>
  files.filter((file, at) => files.findIndex(({ sha256 }) => sha256 === file.sha256) === at);

/** The parts of a workspace appear one after another, and share one read. */
const FRESH_MS = 5000;

export const readableFilesKey = (study: string | undefined, withLinked: boolean) => [
  'readable files',
  study,
  withLinked,
];

/** The study's own files first, and the same bytes once. */
export const readReadableFiles = (api: ProjectApi, study: string, withLinked: boolean) =>
  readFiles(api, study, withLinked).then(distinct);

export function useReadableFiles(study: string | undefined, withLinked: boolean) {
  const { api } = useProject();
  return useRead(readableFilesKey(study, withLinked), () => readReadableFiles(api, study!, withLinked), {
    staleTime: FRESH_MS,
    enabled: study !== undefined,
  });
}
