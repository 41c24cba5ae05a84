import { create } from 'zustand';

/** Whether the search dialog is open, and its query, which is kept for trying another result. */
export const useSearch = create(() => ({ isOpen: false, query: '' }));

/** Opens or closes the search dialog. */
export function setSearchOpen(isOpen: boolean): void {
  useSearch.setState({ isOpen });
}

/** Records what is in the search field. */
export function setSearchQuery(query: string): void {
  useSearch.setState({ query });
}
