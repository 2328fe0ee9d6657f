import { useProject } from '../../api/context';
import { useAll } from '../../api/query';
import { hasAsked, type Scope } from '../../rules/blinding';

/** What the user has asked to see. Both functions give false while that is loading. */
export function useBlinding() {
  const { me, isStrict, hasRole } = useProject();
  const { value } = useAll('/disclosures', {}, undefined, { enabled: hasRole('admin', 'reconciler') });
  const couldReview = hasRole('admin') || (hasRole('reconciler') && hasRole('reviewer'));
  return {
    isDisclosed: (scope: Scope) => value !== undefined && hasAsked(value, me, scope),
    /** Is colleagues' work on open studies hidden there, until the user asks? */
    isBlinded: (scope: Scope) => isStrict && couldReview && value !== undefined && !hasAsked(value, me, scope),
  };
}
