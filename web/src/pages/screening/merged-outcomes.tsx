// The screening results of the duplicates that were merged into a study.
import type { ProjectApi } from '../../api/project-api';
import { useProject } from '../../api/context';
import { titleOf } from '../../rules/format';
import { useRead } from '../../api/query';

async function readDecided(api: ProjectApi, study: string, profile: string) {
  const { aliases = [] } = await api.get('/studies/{study}', { study });
  const duplicates = await Promise.all(aliases.map((alias) => api.get('/studies/{study}', { study: alias })));
  return duplicates.flatMap((duplicate) => {
    const result = duplicate.screening?.find(({ profileId }) => profileId === profile)?.outcome?.finalResult;
    return result === 'Included' || result === 'Excluded' ? [{ duplicate, result }] : [];
  });
}

/** A merge can put a study in conflict although all the votes that count agree. */
export function MergedOutcomes({ study, profile }: { study: string; profile: string }) {
  const { api, link } = useProject();
  const { value = [] } = useRead(['merged outcomes', study, profile], () => readDecided(api, study, profile));
  return (
    <>
      {value.map(({ duplicate, result }) => (
        <small class="block">
          Merged with a duplicate that was <b>{result.toLowerCase()}</b>:{' '}
          <a href={link('studies', duplicate.id)}>{titleOf(duplicate)}</a>
        </small>
      ))}
    </>
  );
}
