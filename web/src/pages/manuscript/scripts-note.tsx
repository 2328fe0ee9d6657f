import { useProject } from '../../api/context';
import { useRead } from '../../api/query';
import { ErrorNote, Note } from '../../ui/layout';

/** What a check of the document cannot know about the team's own scripts. */
export function ScriptsNote() {
  const { api, link } = useProject();
  const { value: results = [], error } = useRead(['runs'], async () => {
    const scripts = (await api.get('/syntheses', {})).items.filter(
      ({ definition }) => definition.script ?? definition.outside,
    );
    return Promise.all(scripts.map(({ id }) => api.get('/syntheses/{synthesis}/result', { synthesis: id })));
  });
  const outdated = results.filter(({ script }) => script?.hasRun && script.outdated);
  const withTables = results.filter(({ script }) => script?.tables.some(({ place }) => place !== 'nowhere'));
  return (
    <>
      <ErrorNote error={error} />
      {outdated.map(({ synthesis: { id, definition } }) => (
        <Note key={id} tone="warn">
          <span class="grow">
            <a href={link('syntheses', id)}>{definition.name}</a> is outdated, so its numbers may be wrong although they
            have no comment. Compute it again, and then check your document again.
          </span>
        </Note>
      ))}
      {withTables.length > 0 && (
        <Note>
          Your scripts’ tables are checked only in rows that you have not rewritten. Take them from a new download:{' '}
          {withTables.map(({ synthesis }) => synthesis.definition.name).join('; ')}.
        </Note>
      )}
    </>
  );
}
