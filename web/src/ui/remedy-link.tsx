import { useContext } from 'preact/hooks';
import { Failure } from '../api/project-api';
import { ProjectContext } from '../api/context';
import { remedyOf, stageOf } from '../api/refusals';

const OPEN_STUDY = /\/(?:screen|extract)\/([\w-]+\/[\w-]+)/;

/** A link to the page that resolves `error`, if there is one and it is not the current page. */
export function RemedyLink({ error }: { error: unknown }) {
  const project = useContext(ProjectContext);
  if (!project || !(error instanceof Failure)) return null;
  const refusal = error.result.problem ?? error.result;
  const remedy = remedyOf(refusal, project.hasRole);
  if (!remedy) return null;
  const study = remedy.path === 'changes' && OPEN_STUDY.exec(location.hash)?.[1];
  const subject = remedy.path === 'stages' ? stageOf(refusal, project.stages, location.hash) : study;
  // A change is requested for one study, on its page.
  const page = remedy.path === 'changes' ? 'studies' : remedy.path;
  const href = subject ? project.link(remedy.path, subject) : project.link(page);
  return href === location.hash ? null : <a href={href}>{remedy.label}</a>;
}
