import type { Project } from '../../api/context';
import type { Run } from '../../components/manuscript/model';

/** The page that fills a gap, below the project. The authors fill the others in the file. */
function pathOf({ place, placeId }: Run, isAdmin: boolean): string | undefined {
  const one = (list: string) => (placeId ? `${list}/${placeId}` : list);
  switch (place) {
    case 'searches':
    case 'amendments':
      return `protocol?section=${place}`;
    case 'analyses':
    case 'studies':
      return one(place);
    case 'forms':
      return isAdmin ? one(place) : 'protocol';
    case 'flow':
      return 'prisma';
    case 'authors':
      return undefined;
    default:
      return place;
  }
}

export function gapLink({ link, hasRole }: Pick<Project, 'link' | 'hasRole'>, gap: Run): string | undefined {
  const path = pathOf(gap, hasRole('admin'));
  return path && link(path);
}
