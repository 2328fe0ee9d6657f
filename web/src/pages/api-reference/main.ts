// The script of reference.html: a page of its own, which the daemon serves in a sandbox.
import description from '@evidenced/openapi';
import 'rapidoc';
import { forReading } from './reading';

/** RapiDoc gives the field with a request's example no accessible name, and a keyboard no way into a page of text. */
function makeAccessible(root: ShadowRoot): void {
  observer.observe(root, { childList: true, subtree: true });
  for (const field of root.querySelectorAll('textarea')) field.ariaLabel = 'Example request';
  root.querySelector('main')?.setAttribute('tabindex', '0');
  for (const request of root.querySelectorAll('api-request')) makeAccessible(request.shadowRoot!);
}

const reference = document.querySelector('rapi-doc')!;
const observer = new MutationObserver(() => makeAccessible(reference.shadowRoot!));
makeAccessible(reference.shadowRoot!);
void reference.loadSpec(forReading(description));
