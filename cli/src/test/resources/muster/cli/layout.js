// Measures the text in each frame of this page, and appends one line for each problem.
const WIDTHS = [390, 1280];
// The box of a line is larger than its letters.
const SLACK = 3;
const MOST_PER_PAGE = 6;

function textBoxes(page) {
  const boxes = [];
  const walker = page.createTreeWalker(page.body, NodeFilter.SHOW_TEXT);
  const range = page.createRange();
  while (walker.nextNode()) {
    const node = walker.currentNode;
    const text = node.data.trim().replace(/\s+/g, ' ').slice(0, 50);
    // On a phone, the head of a table is only for screen readers.
    if (!text || node.parentElement.closest('thead')?.offsetWidth <= 1) continue;
    range.selectNode(node);
    for (const box of range.getClientRects()) {
      if (box.width > 0) boxes.push({ text, box, picture: node.parentElement.closest('svg') });
    }
  }
  return boxes.sort((one, other) => one.box.top - other.box.top);
}

function* problems(page) {
  for (const element of [page.documentElement, ...page.querySelectorAll('div, pre, td')]) {
    if (element.clientWidth > 0 && element.scrollWidth > element.clientWidth + 1) {
      yield `scrolls sideways: ${element.localName} ${element.innerText.replace(/\s+/g, ' ').slice(0, 50)}`;
    }
  }
  // A cell's label is generated content, which has no box to measure, so its width is computed.
  const pen = page.createElement('canvas').getContext('2d');
  for (const cell of page.querySelectorAll('tr:first-child td[data-label]')) {
    const label = getComputedStyle(cell, '::before');
    if (label.content === 'none' || label.whiteSpace !== 'nowrap') continue;
    pen.font = `${label.fontSize} ${label.fontFamily}`;
    if (pen.measureText(cell.dataset.label).width > parseFloat(label.width)) yield `overlaps: ${cell.dataset.label} | its figure`;
  }
  const boxes = textBoxes(page);
  for (const [index, { text, box, picture }] of boxes.entries()) {
    const edge = picture?.getBoundingClientRect();
    if (edge && Math.max(edge.left - box.left, box.right - edge.right, edge.top - box.top, box.bottom - edge.bottom) > SLACK) {
      yield `cut off: ${text}`;
    }
    for (let next = index + 1; next < boxes.length && boxes[next].box.top < box.bottom - box.height / 4; next++) {
      const other = boxes[next];
      if (Math.min(box.right, other.box.right) - Math.max(box.left, other.box.left) > 1) yield `overlaps: ${text} | ${other.text}`;
    }
  }
}

window.addEventListener('load', () => {
  const lines = [];
  for (const frame of document.querySelectorAll('iframe')) {
    frame.contentDocument.querySelectorAll('details').forEach(details => (details.open = true));
    for (const width of WIDTHS) {
      frame.width = width;
      const found = [...new Set(problems(frame.contentDocument))].slice(0, MOST_PER_PAGE);
      lines.push(...found.map(problem => `${frame.src.split('/').slice(-3).join('/')} at ${width} px: ${problem}`));
    }
  }
  document.body.append(Object.assign(document.createElement('pre'), { id: 'measured', textContent: lines.join('\n') }));
});
