import { Redirect } from 'wouter-preact';
import { useProject } from '../../api/context';
import { Empty, Page } from '../../ui/layout';
import { FirstStages } from './first-stages';

/** Opens the first stage, or sets up a project that has none. */
export function StagesPage() {
  const { link, stages } = useProject();
  const [first] = stages;
  if (first) return <Redirect to={link('stages', first.id).slice(1)} replace />;
  return (
    <Page title="Stages">
      <Empty>This project has no stages yet.</Empty>
      <FirstStages />
    </Page>
  );
}
