import { useProject } from '../../api/context';
import { count } from '../../rules/format';
import { SECTIONS, type OutlineItem } from '../../rules/protocol-outline';
import { Icon } from '../../ui/icon';
import { Badge } from '../../ui/layout';
import { useQueryState } from '../../ui/location';
import { useSectionInView } from '../../ui/section-in-view';
import { Into } from '../../ui/slot';
import { anchorOf } from './section';
import { useMayEdit } from './use-may-edit';

const TONES = { gap: 'warn', check: 'good', clock: '' };

/** The sections in the side list. Gaps are shown to those who can fill them. */
export function Outline({ items, amendmentCount }: { items: OutlineItem[]; amendmentCount: number }) {
  const { link } = useProject();
  const mayEdit = useMayEdit();
  const [{ section }] = useQueryState();
  const current = useSectionInView(
    items.map(({ id }) => anchorOf(id)),
    section && anchorOf(section),
  );
  const signOf = ({ id, gaps }: OutlineItem) => (gaps > 0 ? 'gap' : id === 'amendments' ? 'clock' : 'check');
  return (
    <Into slot="side">
      <p class="side-title">Protocol</p>
      <div class="side-scroll" role="group" aria-label="Outline">
        {items.map((item) => (
          <a
            key={item.id}
            class={`item ${TONES[signOf(item)]}`}
            href={`${link('protocol')}?section=${item.id}`}
            aria-current={anchorOf(item.id) === current && 'page'}
          >
            {mayEdit && <Icon name={signOf(item)} />}
            <span class="grow">{SECTIONS[item.id]}</span>{' '}
            {mayEdit && item.gaps > 0 ? (
              <Badge tone="warn">{count(item.gaps, 'gap')}</Badge>
            ) : (
              item.id === 'amendments' && amendmentCount > 0 && <Badge>{amendmentCount}</Badge>
            )}
          </a>
        ))}
      </div>
    </Into>
  );
}
