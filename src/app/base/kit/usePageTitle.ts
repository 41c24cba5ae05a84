import { useEffect } from 'react';

/** Names the open item in the browser's tab and history. */
export function usePageTitle(title: string | undefined): void {
  useEffect(() => {
    if (!title) return undefined;
    document.title = `${title} · Kubarium`;
    return () => void (document.title = 'Kubarium');
  }, [title]);
}
