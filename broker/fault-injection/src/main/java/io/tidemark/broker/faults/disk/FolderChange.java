package io.tidemark.broker.faults.disk;

import io.tidemark.broker.faults.disk.DiskNode.Folder;

/** A change to a simulated folder's entries since the folder was last forced. */
sealed interface FolderChange {
    /** Applies the change to the durable entries. Does not remove a name that refers to another node by now. */
    void makeDurable();

    boolean touches(Folder folder);

    /** Returns the file or folder that the change concerns. */
    DiskNode node();

    /** A new name. */
    record Link(Folder folder, String name, DiskNode node) implements FolderChange {
        @Override
        public void makeDurable() {
            folder.durable.put(name, node);
        }

        @Override
        public boolean touches(Folder other) {
            return folder == other;
        }
    }

    /** A deleted name. */
    record Unlink(Folder folder, String name, DiskNode node) implements FolderChange {
        @Override
        public void makeDurable() {
            folder.durable.remove(name, node);
        }

        @Override
        public boolean touches(Folder other) {
            return folder == other;
        }
    }

    /** A changed name; the change is atomic. */
    record Move(Folder from, String name, Folder to, String newName, DiskNode node) implements FolderChange {
        @Override
        public void makeDurable() {
            from.durable.remove(name, node);
            to.durable.put(newName, node);
        }

        @Override
        public boolean touches(Folder other) {
            return from == other || to == other;
        }

        boolean freesOtherSpelling(Folder folder, String wanted) {
            return from == folder && name.equalsIgnoreCase(wanted) && !name.equals(wanted);
        }
    }
}
