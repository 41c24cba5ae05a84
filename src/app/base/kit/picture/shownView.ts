/** Returns the element of the view that the page shows. On a phone, that is the part which scrolls. */
export function shownView(): HTMLElement | null {
  return (
    document.querySelector('.cplane, .in-rows > .application-page, .narrow .traffic-body') ??
    document.querySelector(':is(.map-area, .narrow) [id^="panel-"], .present > .view')
  );
}
