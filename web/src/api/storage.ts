// Everything that the console keeps in the browser.
import { webStore } from '@evidenced/client';
import { FallbackStore } from './fallback-store';

/** Input that the server does not have yet. */
export const workStore = new FallbackStore(() => webStore(localStorage));
export const preferenceStore = new FallbackStore(() => webStore(localStorage));
export const tabStore = new FallbackStore(() => webStore(sessionStorage));

/** Whether closing or reloading the tab would lose input. The client's list of tabs is none. */
export const isWorkAtRisk = (): boolean => workStore.onlyInMemory.some((name) => !name.startsWith('tab:'));

export const KEEP_TAB_OPEN = 'Keep this tab open: this browser’s storage is full or blocked.';
