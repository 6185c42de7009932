sources:
  dot: {path: ../dot-2026}
figures:
  drive: {from: dot, take: percent}
