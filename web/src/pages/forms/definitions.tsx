// A project's extraction forms and screening criteria.
import { FormCard } from './form-card';
import { NewForm } from './new-form';
import { useProject } from '../../api/context';
import { Loaded, Page } from '../../ui/layout';
import { useRead } from '../../api/query';
import { CriteriaCards } from './criteria-cards';
import { chainsOf } from './criteria';

export function DefinitionsPage() {
  const { api, stages, archived } = useProject();
  const position = (profile: { id: string }) => stages.findIndex((stage) => stage.profileId === profile.id);
  const page = useRead(['definitions'], async () => ({
    forms: (await api.all('/forms', {})).sort((a, b) => a.name.localeCompare(b.name)),
    profiles: await Promise.all(
      (await api.all('/profiles', {}))
        .sort((a, b) => position(a) - position(b))
        .map(({ id }) => api.get('/profiles/{profile}', { profile: id })),
    ),
  }));
  return (
    <Page
      title="Forms and criteria"
      lead="A change becomes a new version. Earlier work is never deleted."
      actions={!archived && <NewForm />}
    >
      <Loaded from={page}>
        {({ forms, profiles }) => (
          <>
            {forms.map((view) => (
              <FormCard key={view.id} view={view} />
            ))}
            {chainsOf(profiles, stages).map((chain) => (
              <CriteriaCards key={chain.map(({ id }) => id).join()} chain={chain} />
            ))}
          </>
        )}
      </Loaded>
    </Page>
  );
}
