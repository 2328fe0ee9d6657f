import { Redirect } from 'wouter-preact';
import { useProject } from '../../api/context';
import { addressOf, includedFilters } from '../../components/study/filters';
import { useQueryState } from '../../ui/location';

/** The list of included studies, for links that do not know the stages. */
export function IncludedRedirect() {
  const { stages, link } = useProject();
  const [chosen] = useQueryState();
  return <Redirect to={link('studies').slice(1) + addressOf({ ...includedFilters(stages), ...chosen })} replace />;
}
