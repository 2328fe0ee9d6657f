// Pages that are fetched when the first of their bundle is opened. The Overview and screening are in the first script.
import { createElement, type ComponentType } from 'preact';
import { cachePages, type PageBundle } from '../../api/chunks';
import { useLoad } from '../../ui/hooks';
import { ErrorNote, Loaded } from '../../ui/layout';

function pagesOf<Bundle>(bundleName: PageBundle, load: () => Promise<Bundle>) {
  let bundle: Bundle | undefined;
  let reading: Promise<Bundle> | undefined;
  const read = () => (reading ??= cachePages(bundleName).then(async () => (bundle = await load())));
  const page = <Name extends keyof Bundle>(name: Name) =>
    function LazyPage(props: object) {
      const loading = useLoad(read);
      if (bundle) return createElement(bundle[name] as ComponentType, props);
      // A browser does not fetch a module again after a failure.
      return loading.error ? (
        <ErrorNote error="This page could not be loaded. Your saved work is kept.">
          <button onClick={() => location.reload()}>Reload</button>
        </ErrorNote>
      ) : (
        <Loaded from={loading}>{() => null}</Loaded>
      );
    } as Bundle[Name];
  return Object.assign(page, { preload: read });
}

export const reviewing = pagesOf('reviewing', () => import('./reviewing'));
export const reporting = pagesOf('reporting', () => import('./reporting'));
export const managing = pagesOf('managing', () => import('./managing'));
