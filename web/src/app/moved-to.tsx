import { Redirect } from 'wouter-preact';
import { useProject } from '../api/context';

/** The page of an old address. `path` is below the project. */
export const movedTo = (path: string) =>
  function MovedPage() {
    return <Redirect to={useProject().link(path).slice(1)} replace />;
  };
