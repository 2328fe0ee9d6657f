// The server's SVG as Preact elements. Only shapes and text are copied, so nothing in it can run or load anything.
import { h, type ComponentChild } from 'preact';
import { withBriefRows } from '../../rules/plot-rows';

const ELEMENTS = /^(svg|g|title|desc|text|tspan|rect|circle|path|line|polygon|polyline)$/;
const ATTRIBUTES =
  /^([cdr]?[xy][12]?|[dr]|width|height|viewBox|points|transform|opacity|direction|unicode-bidi|lengthAdjust|(fill|stroke|font|text|data|shape|dominant)[-\w]*)$/;

type Policy = { createHTML: (text: string) => string };
const { trustedTypes } = globalThis as { trustedTypes?: { createPolicy: (name: string, rules: Policy) => Policy } };
// The parsed document is inert, and none of its nodes enters the page.
const policy = trustedTypes?.createPolicy('plot', { createHTML: (text) => text });

/** The colours of print as the classes of plots.css, which gives them the tokens. Any other colour stays. */
const INKS: Record<string, string> = {
  '#000': 'ink',
  '#333': 'ink',
  '#555': 'muted',
  '#666': 'muted',
  '#fff': 'surface',
  '#f1f1f1': 'faint',
  '#f3f3f3': 'faint',
  '#e6e6e6': 'light',
  '#dcdcdc': 'light',
  '#d9d9d9': 'light',
  '#d0d0d0': 'light',
  '#bbb': 'middle',
  '#bdbdbd': 'middle',
  '#5b8fc7': 'data',
  '#a9c8e8': 'wash',
  '#44617f': 'data',
};
/** The lights of the risk of bias, by their fill. */
const TONES: Record<string, string> = { '#b4e6be': 'good', '#e0a010': 'warn', '#c0302a': 'bad', '#40000a': 'bad' };

function classOf(element: SVGElement): string {
  const isLight = (each: Element | null) => each?.matches('circle[stroke="#333"]');
  const light = [element, element.matches('path') ? element.previousElementSibling : null].find(isLight);
  if (light) return `light ${TONES[light.getAttribute('fill')!] ?? 'plain'}`;
  return ['fill', 'stroke']
    .flatMap((paint) => (INKS[element.getAttribute(paint)!] ? `${paint}-${INKS[element.getAttribute(paint)!]}` : []))
    .join(' ');
}

/** A group that has a `data-row`. Nothing is copied until it is asked for. Only a row of cells has a `brief`. */
export type SvgRow = {
  index: number;
  whole: () => ComponentChild[];
  /** Its label, and its cells as one invisible text for the browser's search and for screen readers. */
  brief?: () => ComponentChild[];
};

const parse = (svg: string) =>
  new DOMParser().parseFromString(policy?.createHTML(svg) ?? svg, 'image/svg+xml').documentElement;

/** `drawRow` replaces each row, from the top of the figure down. */
export function svgElements(svg: string, drawRow: (row: SvgRow) => ComponentChild) {
  const { brief, wholeRows } = withBriefRows(svg);
  const childrenOf = (node: Node) => [...node.childNodes].map(copy);
  function copy(node: Node): ComponentChild {
    if (node instanceof Text) return node.data;
    if (!(node instanceof SVGElement) || !ELEMENTS.test(node.localName)) return null;
    // The figure's title would be a tooltip over all of it.
    if (node.matches('svg > title')) return null;
    const { row, whole } = node.dataset;
    if (row && whole)
      return drawRow({
        index: Number(row),
        whole: () => childrenOf(parse(`<svg xmlns="${node.namespaceURI}">${wholeRows[Number(whole)]}</svg>`)),
        brief: () => childrenOf(node),
      });
    if (row) return drawRow({ index: Number(row), whole: () => childrenOf(node) });
    const attributes = [...node.attributes].filter(({ name }) => ATTRIBUTES.test(name));
    const copied = Object.fromEntries(attributes.map(({ name, value }) => [name, value]));
    return h(node.localName, { ...copied, class: classOf(node) || undefined }, childrenOf(node));
  }
  return copy(parse(brief));
}
