import { useProject } from '../../api/context';
import { useRead } from '../../api/query';

/** The version that the project updates, and the version that this update was last saved as. */
export function useUpdate() {
  const { api, hasRole } = useProject();
  const mayRead = hasRole('admin', 'reconciler');
  return useRead(['update', mayRead], async () => {
    const { version, startedAt = '' } = mayRead ? await api.get('/update', {}) : { version: null };
    if (!version) return null;
    const versions = await api.all('/versions', {});
    const savedAs = versions.find(({ previousId, savedAt }) => previousId === version.id && savedAt >= startedAt);
    return { version, startedAt, savedAs };
  });
}

export type Update = NonNullable<ReturnType<typeof useUpdate>['value']>;
