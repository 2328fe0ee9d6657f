// The parts of the frame that a page or a project fills.
import { createContext, createPortal, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';

export type SlotName = 'menu' | 'crumbs' | 'header' | 'jump' | 'side' | 'places' | 'notices';
export type Slots = Partial<Record<SlotName, HTMLElement>>;

export const SlotsContext = createContext<Slots>({});

export function Into({ slot, children }: { slot: SlotName; children: ComponentChildren }) {
  const element = useContext(SlotsContext)[slot];
  return element ? createPortal(<>{children}</>, element) : null;
}

/** Keeps the room of a page's own side list, so that the links below it do not move when it arrives. */
export const SideLoading = () => (
  <Into slot="side">
    <div class="side-scroll" />
  </Into>
);
