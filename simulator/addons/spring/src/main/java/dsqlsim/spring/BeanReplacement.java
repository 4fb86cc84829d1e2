package dsqlsim.spring;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.support.GenericApplicationContext;

/** An object of the test that takes the place of beans of the application, which are then never created. */
interface BeanReplacement {
    Class<?> type();

    void applyTo(GenericApplicationContext context);

    /** An object that replaces all beans of its type. */
    record ProvidedBean(Class<?> type, Object bean) implements BeanReplacement {
        /** Registers the object before the application's own definitions, so that conditional beans can yield to it. */
        @Override
        public void applyTo(GenericApplicationContext context) {
            String ownName = "dsqlsim " + type.getName();
            RootBeanDefinition definition = new RootBeanDefinition(type);
            definition.setTargetType(type);
            definition.setInstanceSupplier(() -> bean);
            definition.setPrimary(true);
            definition.setDestroyMethodName(""); // The test owns the object.
            context.registerBeanDefinition(ownName, definition);
            context.addBeanFactoryPostProcessor(
                    beans -> replace(context.getDefaultListableBeanFactory(), ownName, definition));
        }

        private void replace(DefaultListableBeanFactory beans, String ownName, RootBeanDefinition definition) {
            for (String replaced : beans.getBeanNamesForType(type, true, false)) {
                if (replaced.equals(ownName)) {
                    continue;
                }
                if (beans.containsBeanDefinition(replaced)) {
                    // Qualifiers of the original still select the object.
                    if (beans.getMergedBeanDefinition(replaced) instanceof RootBeanDefinition root) {
                        definition.setQualifiedElement(
                                root.getResolvedFactoryMethod() != null
                                        ? root.getResolvedFactoryMethod()
                                        : beans.getType(replaced, false));
                    }
                    beans.removeBeanDefinition(replaced);
                }
                if (!beans.containsSingleton(replaced)) {
                    beans.registerAlias(ownName, replaced);
                }
            }
        }
    }
}
