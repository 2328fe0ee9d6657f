// What the menu consists of, and which part of it a person sees. Pure.
import type { Schemas } from '@evidenced/client';
import type { ComponentType } from 'preact';
import type { IconName } from '../ui/icon';

export type Roles = Schemas['Role'][];
export type PageProps = { stage: Schemas['StageView']; study: string; id: string };

export type Review = {
  hasRole: (...roles: Roles) => boolean;
  hasScreening: boolean;
  hasForms: boolean;
  /** One vote decides a study in every stage. */
  isScreenedAlone: boolean;
  /** A scoping review without an analysis or a table of findings. */
  hasNothingToRate: boolean;
};
export type Need = (review: Review) => boolean;

export type PageRoute = {
  /** Below the project. `:stage` must name one of its stages. */
  path: string;
  page: ComponentType<PageProps>;
  /** Who may open it. A page below a place needs that place's roles too. */
  roles?: Roles;
  /** It is not mounted anew when only its id changes, so its side list stays. */
  staysMounted?: boolean;
  /** The path of its place in a stage that only has a form. */
  placeWithoutVotes?: string;
};

/** A page in the side list of its entry. */
export type Place = PageRoute & {
  name: string;
  icon: IconName;
  /** Takes the place of its row in the side list. */
  links?: ComponentType;
  /** Listed last. */
  isRare?: boolean;
  /** Otherwise it is listed only while it is open or work waits there. */
  isNeeded?: Need;
  below?: PageRoute[];
};

export type MenuEntry = {
  label: string;
  icon: IconName;
  /** Not a step of the work. */
  isApart?: boolean;
  places: Place[];
};

/** By the path of a place. */
export type Counts = Record<string, number | undefined>;

export const countOf = (places: Place[], counts: Counts): number =>
  places.reduce((sum, { path }) => sum + (counts[path] ?? 0), 0);

export function listedMenu(menu: MenuEntry[], review: Review, counts: Counts, current?: Place): MenuEntry[] {
  const isListed = (place: Place) =>
    (!place.roles || review.hasRole(...place.roles)) &&
    (place === current || Boolean(counts[place.path]) || (place.isNeeded?.(review) ?? true));
  return menu
    .map((entry) => ({ ...entry, places: entry.places.filter(isListed) }))
    .filter(({ places }) => places.length > 0);
}
