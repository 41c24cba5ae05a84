/** Returns the element of the view that the page shows. */
export function shownView(): HTMLElement | null {
  return (
    document.querySelector('.cplane') ??
    document.querySelector(':is(.map-area, .narrow) [id^="panel-"], .present > .view')
  );
}
