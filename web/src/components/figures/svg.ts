// The server's SVG as Preact elements. Only shapes and text are copied, so nothing in it can run or load anything.
import { h, type ComponentChild } from 'preact';

const ELEMENTS = /^(svg|g|title|desc|text|tspan|rect|circle|path|line|polygon|polyline)$/;
const ATTRIBUTES =
  /^([cdr]?[xy][12]?|[dr]|width|height|viewBox|points|transform|opacity|direction|unicode-bidi|lengthAdjust|(fill|stroke|font|text|data|shape|dominant)[-\w]*)$/;

type Policy = { createHTML: (text: string) => string };
const { trustedTypes } = globalThis as { trustedTypes?: { createPolicy: (name: string, rules: Policy) => Policy } };
// The parsed document is inert, and none of its nodes enters the page.
const policy = trustedTypes?.createPolicy('plot', { createHTML: (text) => text });

/** `drawRow` replaces each group that has a `data-row`. */
export function svgElements(svg: string, drawRow: (index: number, children: ComponentChild[]) => ComponentChild) {
  function copy(node: Node): ComponentChild {
    if (node instanceof Text) return node.data;
    if (!(node instanceof SVGElement) || !ELEMENTS.test(node.localName)) return null;
    // The figure's title would be a tooltip over all of it.
    if (node.matches('svg > title')) return null;
    const children = [...node.childNodes].map(copy);
    if (node.dataset['row']) return drawRow(Number(node.dataset['row']), children);
    const attributes = [...node.attributes].filter(({ name }) => ATTRIBUTES.test(name));
    return h(node.localName, Object.fromEntries(attributes.map(({ name, value }) => [name, value])), children);
  }
  return copy(new DOMParser().parseFromString(policy?.createHTML(svg) ?? svg, 'image/svg+xml').documentElement);
}
