// What surrounds every page: the menu, the header and the side list. A project and its pages fill the slots.
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { User } from '../components/account/user';
import { ServerLink } from '../pages/server/server-link';
import { AccountPrompt } from '../pages/sign-in/account-prompt';
import { Avatar } from '../ui/avatar';
import { useWindowEvent } from '../ui/hooks';
import { Icon } from '../ui/icon';
import { SlotsContext, type Slots } from '../ui/slot';
import { Brand } from './brand';
import { GuideLink } from './guide-link';

export function Frame({ user, children }: { user: User; children: ComponentChildren }) {
  const root = useRef<HTMLDivElement>(null);
  const toggle = useRef<HTMLButtonElement>(null);
  const [slots, setSlots] = useState<Slots>();
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => {
    const elements = [...root.current!.querySelectorAll<HTMLElement>('[data-slot]')];
    setSlots(Object.fromEntries(elements.map((element) => [element.dataset['slot'], element])));
  }, []);
  useLayoutEffect(() => {
    if (isOpen) root.current!.querySelector<HTMLElement>('.menu [aria-current=page]')?.focus();
  }, [isOpen]);
  useWindowEvent('hashchange', () => setOpen(false));
  useWindowEvent('keydown', ({ key }) => {
    if (!isOpen || key !== 'Escape') return;
    setOpen(false);
    toggle.current?.focus();
  });
  const closeAfterLink = ({ target }: MouseEvent) => (target as Element).closest('a, .backdrop') && setOpen(false);

  return (
    <div ref={root} class={isOpen ? 'app open' : 'app'} onClick={closeAfterLink}>
      <div data-slot="menu" />
      <div class="beside-menu">
        <header class="top">
          <button
            ref={toggle}
            type="button"
            class="quiet square sheet-toggle"
            aria-label="Menu"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            <Icon name="menu" />
          </button>
          <Brand />
          <div class="crumbs">
            <a href="#/">Projects</a>
            <div data-slot="crumbs" />
          </div>
          <div data-slot="header" />
          <div data-slot="jump" />
          <div class="account-links">
            <ServerLink client={user.client} />
            <AccountPrompt client={user.client} />
            <GuideLink>Help</GuideLink>
            <a href="#/account" aria-label={user.me.name ?? 'Account'} title={user.me.name ?? 'Account'}>
              <Avatar name={user.me.name} />
            </a>
          </div>
        </header>
        <div class="split">
          <aside class="side" aria-label="Side list">
            <div data-slot="side" />
            <div data-slot="places" />
          </aside>
          <div class="content">
            <div data-slot="notices" />
            {slots && <SlotsContext.Provider value={slots}>{children}</SlotsContext.Provider>}
          </div>
        </div>
      </div>
      {isOpen && <div class="backdrop" />}
    </div>
  );
}
