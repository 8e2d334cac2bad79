// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.drawing;

import java.util.Locale;

/** An image under construction, on a white background. Not thread-safe. */
public final class Svg {
    /** Colour of text. */
    public static final String BLACK = "#24292f";

    /** Colour of secondary elements. */
    public static final String GREY = "#6e7781";

    /** Colour of lines behind a chart. */
    public static final String PALE = "#d8dee4";

    /** Alignment of a text relative to its position. */
    public enum Anchor {
        START,
        MIDDLE,
        END
    }

    private static final double SMALL_LETTER = 0.56;
    private static final double CAPITAL = 0.72;

    private final int width;
    private final int height;
    private final StringBuilder elements = new StringBuilder();

    public Svg(int width, int height) {
        this.width = width;
        this.height = height;
        box(new Box(0, 0, width, height), "#ffffff", "none");
    }

    /** Returns how wide a text is, within a few per cent. */
    public static double widthOf(String text, int size) {
        long capitals = text.chars().filter(Character::isUpperCase).count();
        return size * (capitals * CAPITAL + (text.length() - capitals) * SMALL_LETTER);
    }

    public void box(Box box, String fill, String stroke) {
        add(
                "<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='%s' stroke='%s'/>",
                box.x(), box.y(), box.width(), box.height(), fill, stroke);
    }

    public void line(double x1, double y1, double x2, double y2, String color) {
        add("<line x1='%.1f' y1='%.1f' x2='%.1f' y2='%.1f' stroke='%s'/>", x1, y1, x2, y2, color);
    }

    /** Draws lines: {@code points} are those of the attribute {@code d} of a path. */
    public void curve(String points, String color) {
        add("<path d='%s' stroke='%s' fill='none' stroke-width='1.6'/>", points, color);
    }

    /** Fills shapes with a translucent colour. */
    public void area(String points, String color) {
        add("<path d='%s' fill='%s' fill-opacity='0.4' shape-rendering='crispEdges'/>", points, color);
    }

    /** Writes a text; {@code y} is its base line. */
    public void text(double x, double y, int size, Anchor anchor, String color, String text) {
        add(
                "<text x='%.1f' y='%.1f' font-size='%d' text-anchor='%s' fill='%s'>%s</text>",
                x, y, size, anchor.name().toLowerCase(Locale.ROOT), color, escaped(text));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    @SuppressWarnings("AnnotateFormatMethod") // One private method does not justify a dependency on the annotation.
    private void add(String element, Object... values) {
        elements.append(String.format(Locale.ROOT, element, values)).append('\n');
    }

    @Override
    public String toString() {
        return """
                <svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' font-family='Helvetica, Arial, sans-serif'>
                %s</svg>
                """.formatted(width, height, elements);
    }
}
