// Hides the wording of findings and refusals from the console's code, and restores it on the screen.

/**
 * Runs in the page. Each ASCII character of such a sentence moves to Unicode's private use area, and a further character
 * makes equal sentences differ. Whatever reaches the document is moved back. So a story that only reads the wording
 * passes, and it fails where the console searches, cuts or compares a sentence.
 */
export function scrambleSentences(): void {
  const send = window.fetch,
    members = ['title', 'effect', 'detail', 'fact', 'advice', 'message'],
    SHIFT = 0xe000,
    MARKS = 0xe100;

  function scramble(holder: Record<string, unknown>, at = 0) {
    for (const member of members) {
      const text = holder[member];
      if (typeof text !== 'string' || !text) continue;
      holder[member] =
        text.replace(/[ -~]/g, (each) => String.fromCharCode(SHIFT + each.charCodeAt(0))) +
        String.fromCharCode(MARKS + (at % 256));
    }
  }

  window.fetch = async (...request) => {
    const response = await send(...request),
      type = response.headers.get('content-type') ?? '';
    const text = /^application\/(problem\+)?json/.test(type) ? await response.clone().text() : '';
    const isProblem = type.includes('problem');
    if (!text || !(isProblem || text.includes('"findings"'))) return response;
    // Scrambling changes the size, so an end mark and the headers that state the size are dropped.
    const json = JSON.parse(text.slice(0, text.lastIndexOf('}') + 1), (member, value) => {
      if (member === (isProblem ? 'errors' : 'findings') && Array.isArray(value)) value.forEach(scramble);
      return value;
    });
    if (isProblem) scramble(json);
    const scrambled = new Response(JSON.stringify(json), response);
    for (const name of ['content-length', 'body-length', 'preference-applied']) scrambled.headers.delete(name);
    return scrambled;
  };

  function restore(node: Node) {
    const text = node.nodeValue?.replace(/[\ue020-\ue1ff]/g, (each) =>
      each.charCodeAt(0) >= MARKS ? '' : String.fromCharCode(each.charCodeAt(0) - SHIFT),
    );
    if (text !== undefined && text !== node.nodeValue) {
      node.nodeValue = text;
      document.documentElement.dataset['unscrambled'] = '';
    }
    if (node instanceof Element) Array.from(node.attributes).forEach(restore);
    node.childNodes.forEach(restore);
  }

  new MutationObserver((changes) => {
    for (const { type, target, addedNodes, attributeName } of changes) {
      const attribute = attributeName && (target as Element).getAttributeNode(attributeName);
      if (attribute) restore(attribute);
      if (type === 'characterData') restore(target);
      addedNodes.forEach(restore);
    }
  }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}
