// What the export of a form's final answers does not hold.
import type { ProjectApi } from '../api';
import { useProject } from '../context';
import { count } from '../ui/format';
import { Loaded, Note } from '../ui/layout';
import { useRead } from '../ui/query';
import { gapsOf } from './gaps';

const studies = (n: number) => count(n, 'study', 'studies');

async function readGaps(api: ProjectApi, form: string, stage?: string) {
  const [{ gold, studies: exported }, tasks, progress] = await Promise.all([
    api.get('/forms/{form}/exports/manifest.json', { form }, { gold: true, idsOnly: true }),
    api.all('/forms/{form}/tasks', { form }),
    stage ? api.get('/stages/{stage}/progress', { stage }) : undefined,
  ]);
  const awaiting = tasks.filter(({ goldId, retractionId }) => !goldId && !retractionId).length;
  const missing = gapsOf({ inStage: progress?.studies ?? 0, exported, awaiting, leftOut: gold?.leftOut });
  const doubtful = (gold?.outdated ?? 0) + (gold?.queried ?? 0);
  return { exported, hasTasks: tasks.length > 0, doubtful, missing };
}

export function LeftOut({ form }: { form: string }) {
  const { api, link, stages } = useProject();
  const stage = stages.find(({ formId }) => formId === form)?.id;
  const gaps = useRead(['left out', form], () => readGaps(api, form, stage));
  return (
    <Loaded from={gaps}>
      {({ exported, hasTasks, doubtful, missing }) => (
        <Note tone={missing.length + doubtful > 0 ? 'warn' : 'good'}>
          <div class="grow">
            The final answers cover {studies(exported)}.{' '}
            {doubtful > 0 && `Those of ${studies(doubtful)} are queried or out of date. `}
            {missing.length === 0 ? 'None is left out.' : 'They leave out:'}
            <ul>
              {missing.map(([n, cause]) => (
                <li>
                  {studies(n)} {cause}
                </li>
              ))}
            </ul>
          </div>
          {hasTasks && <a href={link('conflicts')}>Compare or approve them</a>}
        </Note>
      )}
    </Loaded>
  );
}
