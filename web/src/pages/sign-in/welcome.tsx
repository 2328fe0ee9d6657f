import type { ComponentChildren } from 'preact';
import { Page } from '../../ui/layout';

type Props = { title: string; lead: string; children: ComponentChildren };

/** The frame of the pages that need no sign-in. */
export function Welcome({ title, lead, children }: Props) {
  return (
    <main class="welcome" data-unguarded>
      <img src="icon.svg" alt="" width={52} height={52} />
      <Page title={title} lead={lead}>
        {children}
      </Page>
    </main>
  );
}
