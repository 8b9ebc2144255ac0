/**
 * Keeps the focus near its place when the element that has it leaves the page, as a dropped job's
 * row does. The browser would give the focus to nothing, and a screen reader would lose its place.
 */

/** The element that had the focus last, and what was around it then. */
interface Place {
  readonly element: Element;
  readonly form: HTMLFormElement | null;
  readonly nextRow: Element | null | undefined;
  readonly card: HTMLElement | null;
}

/** Watches the page from now on. */
export function keepFocus(): void {
  let last: Place | undefined;
  document.addEventListener("focusin", ({ target: element }) => {
    if (!(element instanceof Element)) return;
    const row = element.closest("tr");
    const nextRow = row?.nextElementSibling ?? row?.previousElementSibling;
    last = { element, nextRow, form: element.closest("form"), card: element.closest(".card") };
  });
  new MutationObserver(() => {
    if (last === undefined || last.element.isConnected) return;
    const lost = last;
    last = undefined;
    if (document.activeElement === document.body) successorOf(lost)?.focus({ preventScroll: true });
  }).observe(document.body, { childList: true, subtree: true });
}

/** The field that has replaced the element, or else the next row's link, its card, or the page. */
function successorOf({ element, form, nextRow, card }: Place): HTMLElement | null {
  const field = form?.elements.namedItem(element.getAttribute("name") ?? "");
  if (field instanceof HTMLInputElement && field.isConnected) {
    if (field.type === "text") field.setSelectionRange(field.value.length, field.value.length);
    return field;
  }
  const link = nextRow?.querySelector("a");
  if (link?.isConnected === true) return link;
  if (card?.isConnected !== true) return document.querySelector("main");
  card.tabIndex = -1;
  return card;
}
