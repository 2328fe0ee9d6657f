import { useProject } from '../api/context';
import { usePopup } from '../ui/popup';
import { CountBadge } from './count-badge';
import { GuideLink } from './guide-link';
import { countOf, type Counts, type MenuEntry } from './menu-model';

type Props = { name: string; entries: MenuEntry[]; current: MenuEntry | undefined; counts: Counts };

export function Menu({ name, entries, current, counts }: Props) {
  const { link } = useProject();
  const { ref, isOpen, setOpen } = usePopup<HTMLElement>();
  const entryLink = (entry: MenuEntry) => (
    <a
      key={entry.label}
      href={link(entry.places[0]!.path)}
      aria-current={entry === current && 'page'}
      onClick={() => setOpen(false)}
    >
      <span>{entry.label}</span> <CountBadge count={countOf(entry.places, counts)} />
    </a>
  );
  return (
    <nav ref={ref} class={isOpen ? 'open' : ''} aria-label="Project">
      <div class="row">
        <strong class="grow" title={name}>
          {name}
        </strong>
        <button aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          Menu
        </button>
      </div>
      <div class="links">{entries.filter(({ isApart }) => !isApart).map(entryLink)}</div>
      <div class="links apart">{entries.filter(({ isApart }) => isApart).map(entryLink)}</div>
      <div class="links help">
        <GuideLink>Help for this page</GuideLink>
      </div>
    </nav>
  );
}
