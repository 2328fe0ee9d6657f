import { useProject } from '../../api/context';
import { ErrorNote, Note } from '../../ui/layout';
import { useUpdate } from './use-update';

/** Names the version that the project updates, if there is one. */
export function UpdateNote() {
  const { link } = useProject();
  const { value: update, error } = useUpdate();
  if (!update) return <ErrorNote error={error} />;
  const { version, savedAs } = update;
  return (
    <Note>
      <span class="grow">
        {savedAs
          ? `This is an update of “${version.name}”. It was saved as “${savedAs.name}”.`
          : `An update of “${version.name}” is under way.`}
      </span>
      <a href={link('versions', version.id, 'changes')}>See the changes</a>
    </Note>
  );
}
