import type { Project } from '../../api/context';
import type { Run } from '../../components/manuscript/model';

/** Sections that the Protocol page has under the same name. The others' gaps are among its declarations. */
const PROTOCOL_SECTIONS = ['question', 'criteria', 'registration'];

/** The page that fills a gap, below the project. The authors fill the others in the file. */
function pathOf({ place, placeId }: Run, sectionId: string, isAdmin: boolean): string | undefined {
  const one = (list: string) => (placeId ? `${list}/${placeId}` : list);
  switch (place) {
    case 'protocol':
      return `protocol?section=${PROTOCOL_SECTIONS.includes(sectionId) ? sectionId : 'declarations'}`;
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

export function gapLink(
  { link, hasRole }: Pick<Project, 'link' | 'hasRole'>,
  gap: Run,
  sectionId: string,
): string | undefined {
  const path = pathOf(gap, sectionId, hasRole('admin'));
  return path && link(path);
}
