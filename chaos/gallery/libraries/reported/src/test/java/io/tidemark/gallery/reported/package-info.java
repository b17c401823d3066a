/** Small applications on libraries with a publicly reported bug, and the plain verdict on each. */
package io.tidemark.gallery.reported;
